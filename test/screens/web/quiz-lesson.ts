/** A lesson with three steps, each of which offers two choices. */

const steps = ['a', 'b', 'c'].map(
  (key) => `## Write ${key}

Write the key ${key}.

- question: Does the leader accept it?
- right choice: It accepts
- choice: It refuses
- do: leader> set ${key} 1
- reply: OK
- answer: It does.
`,
);

export const quizText = `# A quiz\n\nA leader accepts writes.\n\n${steps.join('\n')}`;
