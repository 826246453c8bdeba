// @ts-check
// Fails on syntax, APIs and CSS that the browsers in browser-floor.json lack, according to MDN's compatibility data.
// Usage: node browser-floor.mjs FILE...
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import * as css from 'css-tree';
import ts from 'typescript';

const require = createRequire(import.meta.url);
const compat = require('@mdn/browser-compat-data');
const { floor, stated, allowed } = require('./browser-floor.json');

/** @typedef {(feature: string) => void} Use notes a use of a feature, by its key in MDN's data */

/** @param {string} feature */
const supportOf = (feature) => feature.split('.').reduce((node, key) => node?.[key], compat)?.__compat?.support;

/** The browsers of the floor that lack a feature. A name that MDN does not list is no feature. @param {string} feature */
function lacking(feature) {
  const support = supportOf(feature);
  return Object.keys(support ? floor : {}).filter((browser) => ![support[browser]].flat().some((entry) => {
    const plain = !entry.prefix && !entry.alternative_name && !entry.flags;
    const since = parseFloat(String(entry.version_added).replace('≤', ''));
    return plain && since <= parseFloat(floor[browser]) && !(parseFloat(entry.version_removed) <= parseFloat(floor[browser]));
  }));
}

/** @type {(node: any, use: Use, property?: string) => void} */
function checkCSSNode(node, use, property) {
  const hasComplexArgument = () => node.children.first.children.size > 1 || node.children.first.children.first.children.size > 1;
  switch (node.type) {
    case 'Atrule': return use(`css.at-rules.${node.name}`);
    case 'Declaration': return use(`css.properties.${node.property}`);
    case 'Identifier': return use(`css.properties.${property}.${node.name}`);
    case 'FeatureRange': return use('css.at-rules.media.range_syntax');
    case 'Feature': return use(`css.at-rules.media.${node.name}`);
    case 'NestingSelector': return use('css.selectors.nesting');
    case 'Nth': return node.selector ? use('css.selectors.nth-child.of_syntax') : undefined;
    case 'Function': return ['', 'color.', 'image.'].forEach((group) => use(`css.types.${group}${node.name}`));
    case 'Dimension':
      if (/^[dsl]v/.test(node.unit)) use(`css.types.length.viewport_percentage_units_${{ d: 'dynamic', s: 'small', l: 'large' }[node.unit[0]]}`);
      return use(`css.types.length.${node.unit.startsWith('cq') ? 'container_query_length_units' : node.unit}`);
    case 'PseudoClassSelector':
    case 'PseudoElementSelector':
      if (node.name === 'not' && node.children?.first && hasComplexArgument()) use('css.selectors.not.selector_list');
      return use(`css.selectors.${node.name}`);
  }
}

/** @type {(file: string, at: (line: number) => Use) => void} */
function checkSheet(file, at) {
  css.walk(css.parse(readFileSync(file, 'utf8'), { positions: true }), function (node) {
    checkCSSNode(node, at(node.loc?.start.line), this.declaration?.property);
  });
}

/** Any string may be a selector, or a part of one. @type {(text: string, use: Use) => void} */
function checkString(text, use) {
  for (const [, name] of text.matchAll(/:([a-z-]+)/g)) use(`css.selectors.${name}`);
  for (const [, argument] of text.matchAll(/:not\(((?:[^()]|\([^()]*\))*)\)/g)) {
    if (!/^([.#:]?[\w-]+|\[[^\]]*\])$/.test(argument)) use('css.selectors.not.selector_list');
  }
}

/** Syntax since ES2018 that TypeScript parses. @type {Record<string, (node: any) => boolean>} */
const syntax = {
  'classes.private_class_methods': (node) => ts.isFunctionLike(node) && !!node.name && ts.isPrivateIdentifier(node.name),
  'classes.private_class_fields_in': (node) => ts.isBinaryExpression(node) && ts.isPrivateIdentifier(node.left),
  'classes.static.initialization_blocks': ts.isClassStaticBlockDeclaration,
  'operators.await.top_level': (node) => ts.isAwaitExpression(node) && !ts.findAncestor(node, ts.isFunctionLike),
  'regular_expressions.lookbehind_assertion': (node) => ts.isRegularExpressionLiteral(node) && /\(\?<[=!]/.test(node.text),
  'builtins.RegExp.hasIndices': (node) => ts.isRegularExpressionLiteral(node) && /d\w*$/.test(node.text.split('/').pop()),
  'builtins.RegExp.unicodeSets': (node) => ts.isRegularExpressionLiteral(node) && /v\w*$/.test(node.text.split('/').pop()),
};

/** The keys under which MDN may list a member of an interface. @type {(owner: string, name: string) => string[]} */
const memberKeys = (owner, name) => [
  `api.${owner}.${name}`,
  `api.${owner}.${name}_static`,
  `javascript.builtins.${owner.replace(/^Readonly|Constructor$|Object$(?<!^Object)/g, '')}.${name}`,
].filter(supportOf);

const builtins = Object.keys(compat.javascript.builtins);
/** What a value without a type is likely to be. */
const common = ['Array', 'String', 'Object', 'Promise', 'Set', 'Map', 'Document', 'Element', 'HTMLElement',
  'HTMLFormElement', 'HTMLInputElement', 'HTMLDialogElement', 'SubmitEvent'];

/** The feature that `receiver.name` is. @type {(checker: ts.TypeChecker, node: ts.PropertyAccessExpression) => string | undefined} */
function memberOf(checker, node) {
  const name = node.name.text, receiver = node.expression.getText();
  const declarations = checker.getSymbolAtLocation(node.name)?.declarations ?? [];
  if (declarations.some((d) => !d.getSourceFile().isDeclarationFile || ts.isIndexSignatureDeclaration(d))) return undefined;
  const keysIn = (/** @type {string[]} */ owners) => owners.flatMap((owner) => memberKeys(owner, name));
  const [exact] = keysIn([receiver, ...declarations.map((d) => d.parent.name?.text ?? '')]);
  if (exact) return exact;
  if (receiver === 'window' && supportOf(`api.${name}`)) return `api.${name}`;
  // A mixin's member, or one of a value without a type. It counts if no interface has its name at the floor.
  const candidates = keysIn(declarations.length ? [...Object.keys(compat.api), ...builtins] : common);
  const isFlagged = candidates.length && candidates.every((key) => lacking(key).length);
  return isFlagged && keysIn(Object.keys(compat.api)).every((key) => lacking(key).length) ? candidates[0] : undefined;
}

/** @type {(checker: ts.TypeChecker, node: ts.Node, use: Use) => void} */
function checkScriptNode(checker, node, use) {
  for (const [feature, matches] of Object.entries(syntax)) {
    if (matches(node)) use(`javascript.${feature}`);
  }
  if (ts.isStringLiteralLike(node) || ts.isTemplateLiteralToken(node)) checkString(node.text, use);
  if (ts.isPropertyAccessExpression(node)) use(memberOf(checker, node) ?? '');
  if (ts.isObjectLiteralElement(node) && ts.isCallExpression(node.parent.parent)) {
    const callee = node.parent.parent.expression.getText(), key = node.name?.getText();
    if (callee === 'Object.assign') ['Element', 'HTMLElement'].forEach((owner) => use(`api.${owner}.${key}`));
    if (callee.endsWith('addEventListener')) use(`api.EventTarget.addEventListener.options_parameter.options_${key}_parameter`);
  }
  if (!ts.isIdentifier(node) || node.parent.name === node) return;
  const isGlobal = (checker.getSymbolAtLocation(node)?.declarations ?? []).every((d) => d.getSourceFile().isDeclarationFile);
  if (isGlobal) ['api', 'api.Window', 'javascript.builtins'].forEach((group) => use(`${group}.${node.text}`));
}

/** An exception covers a feature and its parts, in files whose names end as it says. @type {(file: string, feature: string) => boolean} */
const isAllowed = (file, feature) => allowed.some((/** @type {{in: string, features: string[]}} */ exception) =>
  file.endsWith(exception.in) && exception.features.some((known) => `${feature}.`.startsWith(`${known}.`)));

const files = process.argv.slice(2), problems = new Set();
const program = ts.createProgram(files.filter((file) => file.endsWith('.js')), {
  allowJs: true,
  target: ts.ScriptTarget.ESNext,
  moduleDetection: ts.ModuleDetectionKind.Force,
  types: [],
});
for (const file of files) {
  /** @type {(line: number) => Use} */
  const at = (line) => (feature) => {
    const browsers = lacking(feature).map((browser) => `${browser} ${floor[browser]}`);
    if (browsers.length && !isAllowed(file, feature)) problems.add(`${file}:${line}: ${feature} is not in ${browsers.join(', ')}`);
  };
  const source = program.getSourceFile(file);
  /** @param {ts.Node} node */
  const visit = (node) => {
    checkScriptNode(program.getTypeChecker(), node, at(source.getLineAndCharacterOfPosition(node.getStart(source)).line + 1));
    ts.forEachChild(node, visit);
  };
  if (source) visit(source);
  else checkSheet(file, at);
}
for (const file of stated) {
  const text = readFileSync(new URL(`../${file}`, import.meta.url), 'utf8');
  for (const name of [`Chromium ${floor.chrome}`, `iOS ${floor.safari_ios}`]) {
    if (!text.includes(name)) problems.add(`${file} does not name ${name}`);
  }
}
problems.forEach((problem) => console.error(problem));
process.exitCode = problems.size ? 1 : 0;
