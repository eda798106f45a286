import './editor.css';
import { autocompletion, type CompletionContext } from '@codemirror/autocomplete';
import { yaml } from '@codemirror/lang-yaml';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { linter, lintGutter } from '@codemirror/lint';
import { tags } from '@lezer/highlight';
import { basicSetup, EditorView } from 'codemirror';
import { useEffect, useRef } from 'react';
import { type Kind, problemsIn, suggestionsAfter } from '../../model/schema.ts';

const colours = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--busy)' },
  { tag: tags.string, color: 'var(--good)' },
  { tag: [tags.comment, tags.punctuation], color: 'var(--idle)' },
]);

interface EditorProps {
  initial: string;
  kind: Kind;
  changed(text: string): void;
}

/** A YAML editor with completion and validation from the schema. Tab moves the focus, as in any field. */
export function Editor({ initial, kind, changed }: EditorProps) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const complete = (context: CompletionContext) => {
      const word = context.matchBefore(/[\w.-]*/);
      if (!word || (word.text === '' && !context.explicit)) return null;
      return {
        from: word.from,
        options: suggestionsAfter(context.state.sliceDoc(0, word.from), kind),
        validFor: /^[\w.-]*$/,
      };
    };
    const problems = ({ state: { doc } }: EditorView) =>
      problemsIn(doc.toString(), kind).map(({ from, to, message }) => ({
        from: Math.min(from, doc.length),
        to: Math.min(to, doc.length),
        message,
        severity: 'error' as const,
      }));
    const view = new EditorView({
      doc: initial,
      parent: element.current as HTMLElement,
      extensions: [
        ...[basicSetup, yaml(), syntaxHighlighting(colours), EditorView.lineWrapping],
        ...[
          autocompletion({ override: [complete], icons: false }),
          linter(problems, { delay: 200 }),
          lintGutter(),
        ],
        EditorView.contentAttributes.of({ 'aria-label': 'The resource, as YAML' }),
        EditorView.updateListener.of(({ docChanged, state }) => docChanged && changed(state.doc.toString())),
      ],
    });
    return () => view.destroy();
  }, [initial, kind, changed]);
  return <div ref={element} className="editor" />;
}
