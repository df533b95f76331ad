// Fakes for unit tests, and a real node for integration tests.
export * from "./testing/fakes";
export { type LocalNode, type LocalNodeOptions, startNode } from "./testing/local-node";
