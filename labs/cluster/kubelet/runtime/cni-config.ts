import { describeIgnoredFields } from '../../flags/config-file.ts';

/** Each setting of the lab's pod network, as `key=value`. Only the subnet can be changed. */
const SIMULATED = new RegExp(
  '^((cniVersion|name|subnet)=.*|type=(bridge|host-local|portmap)|bridge=cni0|isGateway=true|' +
    'ipMasq=false|dst=0.0.0.0/0|portMappings=true)$',
);

/** Returns a notice about the settings in a CNI configuration file that have no effect. */
export function describeIgnoredCni(file: { path: string; text: string }): string | undefined {
  let settings: string[];
  try {
    settings = listSettings('', JSON.parse(file.text));
  } catch {
    return `This lab does not model the error for invalid JSON in ${file.path}: using its subnet`;
  }
  const [, ...laterSubnets] = settings.filter((setting) => setting.startsWith('subnet='));
  const ignored = [...settings.filter((setting) => !SIMULATED.test(setting)), ...laterSubnets];
  return describeIgnoredFields(ignored.length > 0 ? [`${ignored.join(', ')} in ${file.path}`] : []);
}

function listSettings(key: string, value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => listSettings(key, item));
  if (typeof value !== 'object' || value === null) return [`${key}=${String(value)}`];
  return Object.entries(value).flatMap(([inner, item]) => listSettings(inner, item));
}
