// @ts-check
// Usage: node validate.cjs CONTRACT < messages.json
// Checks an AsyncAPI document with the AsyncAPI parser, and MQTT messages against its payload schemas with Ajv.
const { readFileSync } = require('node:fs');
const { Parser, fromFile } = require('@asyncapi/parser');
const Ajv = require('ajv/dist/2020');
const addFormats = require('ajv-formats');

/** @typedef {{Action: string, Topic: string, QoS: number, Retain: boolean, Payload: string}} Message */
/** @typedef {import('@asyncapi/parser').OperationInterface} Operation */

const ajv = addFormats(new Ajv({ allowUnionTypes: true, keywords: ['x-parser-schema-id'] }));

/**
 * Reports whether a message has an operation's direction and topic.
 * @param {Operation} operation
 * @param {Message} message
 */
function matches(operation, message) {
  const topic = operation.channels()[0].address().replaceAll(/\{\w+\}/g, '[\\w-]{1,64}');
  return operation.action() === message.Action && new RegExp(`^${topic}$`).test(message.Topic);
}

/**
 * Returns why the contract refuses a message, or an empty string.
 * @param {Operation[]} operations
 * @param {Message} message
 */
function problem(operations, message) {
  const operation = operations.find((candidate) => matches(candidate, message));
  if (!operation) return 'no operation has this direction and topic';
  const { qos, retain } = operation.bindings().get('mqtt').value();
  if (message.QoS !== qos || message.Retain !== retain) return `want QoS ${qos} and retain ${retain}`;
  const schema = operation.messages()[0].payload().json();
  return ajv.validate(schema, JSON.parse(message.Payload)) ? '' : ajv.errorsText();
}

/** Prints each message's problem, and the operations that have no message. */
async function main() {
  const { document, diagnostics } = await fromFile(new Parser(), process.argv[2]).parse();
  const findings = diagnostics.filter(({ severity }) => severity <= 1); // errors and warnings
  if (!document || findings.length > 0) throw new Error(JSON.stringify(findings));
  const operations = document.operations().all();
  /** @type {Message[]} */
  const messages = JSON.parse(readFileSync(0, 'utf8'));
  const unused = operations.filter((operation) => !messages.some((message) => matches(operation, message)));
  console.log(JSON.stringify({
    Problems: messages.map((message) => problem(operations, message)),
    Unused: unused.map((operation) => operation.id()),
  }));
}

main();
