import typescript from "typescript-eslint";

const message = "Tests can fake this. Use support/timers instead.";
const timers = ["Timeout", "Interval", "Immediate"].flatMap((kind) => [`set${kind}`, `clear${kind}`]);
const restricted = (...names) => ["error", ...names.map((name) => ({ name, message }))];

export default [
  ...typescript.configs.recommendedTypeChecked,
  { languageOptions: { parserOptions: { projectService: true, tsconfigRootDir: import.meta.dirname } } },
  {
    ignores: ["src/support/timers.ts"],
    rules: {
      "no-restricted-globals": restricted(...timers, "queueMicrotask", "performance"),
      "no-restricted-imports": restricted("node:timers", "node:timers/promises"),
      "no-restricted-properties": [
        "error",
        { object: "Date", property: "now", message },
        { object: "process", property: "nextTick", message },
      ],
    },
  },
];
