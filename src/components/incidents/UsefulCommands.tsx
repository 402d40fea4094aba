/** The list is the same for every incident, so that it doesn't hint at the cause. */
const COMMANDS: readonly (readonly [command: string, purpose: string])[] = [
  ['kubectl get nodes', 'Which nodes are ready'],
  ['kubectl get pods -A -o wide', 'Every pod, with its status and node'],
  ['kubectl describe node NODE | grep Ready', 'Why it isn’t ready'],
  ['ssh NODE', 'Opens a shell there, for the commands below'],
  ['systemctl status kubelet', 'Whether a systemd service (a unit) runs, and starts at boot'],
  ['systemctl start SERVICE', 'Starts it now. Use restart after changing its configuration'],
  ['systemctl enable SERVICE', 'Makes it start at boot'],
  ['journalctl -u SERVICE -n 20', 'The last lines of its log'],
  ['crictl ps -a', 'The node’s containers, even if the API server is down'],
  ['exit', 'Back to the workstation. kubectl isn’t set up on the workers'],
];

export default function UsefulCommands() {
  return (
    <details class="q-useful-commands">
      <summary>New to this? Useful commands</summary>
      <dl class="not-content">
        {COMMANDS.map(([command, purpose]) => (
          <div key={command}>
            <dt>
              <code>{command}</code>
            </dt>
            <dd>{purpose}</dd>
          </div>
        ))}
      </dl>
      <p>
        <em>Check my fix</em> tests the cluster, then restarts what you repaired to see whether the
        fix lasts. You can check as often as you like.
      </p>
    </details>
  );
}
