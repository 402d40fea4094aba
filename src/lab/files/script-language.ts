// TypeScript and JavaScript support, which is downloaded when the first such file is opened.
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import type { Extension } from '@codemirror/state';

export const scriptLanguage: Extension = [typescriptLanguage, indentOnInput(), bracketMatching()];
