/** Reads the class name at the start of a serialized Java object, as in the body of a JMS ObjectMessage. */

const HEADER = '\xac\xed\x00\x05';
const CLASS_DESCRIPTOR = 'r';
const DESCRIBED = 'su~'; // an object, an array or an enum constant
const STRINGS = 't|';
const PRIMITIVES = { B: 'byte', C: 'char', D: 'double', F: 'float', I: 'int', J: 'long', S: 'short', Z: 'boolean' };
const MAX_BASE64_CHARS = 2_000;

/** Returns the name as in Java source, or undefined if the text does not begin with one. Any sender can choose it. */
export function classOfSerialized(base64) {
  const bytes = decode(base64.slice(0, MAX_BASE64_CHARS));
  if (!bytes.startsWith(HEADER) || bytes.length < 7) {
    return undefined;
  }
  if (STRINGS.includes(bytes[4])) {
    return 'java.lang.String';
  }
  const end = 8 + bytes.charCodeAt(6) * 256 + bytes.charCodeAt(7);
  const hasName = DESCRIBED.includes(bytes[4]) && bytes[5] === CLASS_DESCRIPTOR && end <= bytes.length;
  return hasName ? sourceName(new TextDecoder().decode(Uint8Array.from(bytes.slice(8, end), (it) => it.charCodeAt(0)))) : undefined;
}

function decode(base64) {
  try {
    return atob(base64);
  } catch {
    return '';
  }
}

function sourceName(name) {
  const [, dimensions, primitive, type] = name.match(/^(\[+)(?:([BCDFIJSZ])|L(.+);)$/) ?? [];
  return dimensions ? (type ?? PRIMITIVES[primitive]) + '[]'.repeat(dimensions.length) : name;
}
