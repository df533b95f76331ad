/**
 * Reads the members of a message. A dead letter that has moved to another queue is a new message there, and has its
 * past in properties.
 */

import { classOfSerialized } from './java-class.js';

export function propertiesOf(message) {
  return Object.entries(message.properties ?? {}).map(([name, typed]) => {
    const value = typed.value ?? typed;
    return [name, typeof value === 'string' ? value : JSON.stringify(value)];
  });
}

function property(message, name) {
  return propertiesOf(message).find(([its]) => its === name)?.[1];
}

/** The class of the object in a JMS ObjectMessage, if it is one. */
export function objectClassOf(message) {
  const isObject = property(message, 'JMS_SelarasBody') === 'object' && typeof message.message === 'string';
  return isObject ? classOfSerialized(message.message) : undefined;
}

/** The queue in which it has failed, if it has moved from there. */
export function originOf(message) {
  return property(message, 'selaras_origin');
}

export function errorOf(message) {
  return message.error ?? (originOf(message) && property(message, 'selaras_error'));
}

/** Returns {queue, job_id} of the job that it is or was, or null. */
export function jobOf(queue, message) {
  if (message.job_id !== undefined) {
    return { queue, job_id: message.job_id };
  }
  const id = property(message, 'selaras_job_id');
  return id && originOf(message) ? { queue: originOf(message), job_id: id } : null;
}
