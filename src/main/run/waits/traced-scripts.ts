/**
 * Makes a JavaScript program answer the event `waits`, as Python's runtime does. QuickJS cannot list suspended functions,
 * so each `await` and each returned promise reports its line. That costs fuel, and so is only for reruns.
 */
import { parser } from "@lezer/javascript";
import type { SandboxScript } from "../../../core/node-api.ts";

type SyntaxRef = Pick<ReturnType<ReturnType<typeof parser.parse>["cursor"]>, "type" | "node">;

/**
 * Runs after the runtime, whose hooks it wraps. A scope lists the waits that one uninterrupted piece of code has begun.
 * Its own is the last, because the functions that it calls are suspended first. A wait takes those that began in its
 * operand as `inner`, and gets the scope of the code that it resumes as `next`.
 */
const tracer = `{
	const host = quorateHost, { emit, onCall } = host, { parse, stringify } = JSON, { then } = Promise.prototype;
	const kinds = { call: "reply", sleep: "timer", after: "timer" };
	for (const name of ["get", "put", "remove", "keys", "sync"]) kinds[name] = "disk";
	const pending = new Set(), operations = new Map(), requests = new Map();
	let scope = [];

	const begin = (fields) => {
		const wait = { serial: quorateTracer.serial++, detail: "", inner: [], next: [], ...fields };
		scope.push(wait);
		pending.add(wait);
		return wait;
	};
	const endOperation = (id) => {
		pending.delete(operations.get(id));
		operations.delete(id);
	};
	const findPending = (waits) => {
		for (const open = [...waits]; open.length > 0; ) {
			const wait = open.pop();
			if (pending.has(wait)) return wait;
			open.push(...wait.next);
		}
	};
	const listTasks = () => {
		const listed = new Set();
		const follow = (request, waits) => {
			const chain = [];
			for (let wait = findPending(waits); wait; wait = findPending(wait.inner)) chain.unshift(wait);
			if (chain.length === 0 || listed.has(chain[0])) return [];
			listed.add(chain[0]);
			const { kind, detail } = chain[0];
			return [{ request, stack: chain.map(({ stack }) => stack).join("\\n"), kind, detail }];
		};
		// Outer waits begin last, and have the longest stacks.
		const others = [...pending].filter(({ isCallback }) => !isCallback).reverse();
		const handlers = [...requests.values()].flatMap(({ request, waits }) => follow(request, waits));
		return [...handlers, ...others.flatMap((wait) => follow(null, [wait])).reverse()];
	};

	globalThis.quorateTracer = {
		serial: 0,
		awaited(serial, stack, value) {
			const promise = Promise.resolve(value), inner = [];
			while (scope.at(-1)?.serial >= serial) inner.unshift(scope.pop());
			const wait = begin({ kind: "promise", stack, inner });
			// This reaction runs directly before that of the await.
			const resume = () => {
				pending.delete(wait);
				scope = wait.next;
			};
			then.call(promise, resume, resume);
			return promise;
		},
		returned(serial, stack, value) {
			if (value instanceof Promise) this.awaited(serial, stack, value);
			return value;
		},
	};
	Promise.prototype.then = function (...reactions) {
		const inOwnScope = (reaction) => (value) => {
			scope = [];
			return reaction(value);
		};
		return then.apply(this, reactions.map((each) => (typeof each === "function" ? inOwnScope(each) : each)));
	};
	host.emit = (text) => {
		emit(text);
		const effect = parse(text), [name, subject] = effect, isCall = name === "call";
		if (name === "reply") requests.delete(subject + " " + effect[4]);
		if (name === "cancel" || name === "after") endOperation(subject);
		if (kinds[name] === undefined) return;
		const fields = { kind: kinds[name], detail: isCall ? subject : "", isCallback: name === "after" };
		operations.set(isCall ? effect[4] : subject, begin({ ...fields, stack: new Error().stack }));
	};
	host.onCall = (text) => {
		const [name, subject, type, id] = parse(text)[2], key = subject + " " + id;
		if (name === "waits") return emit(stringify(["waits", { tasks: listTasks(), unread: [], neverRan: [] }]));
		scope = [];
		if (name === "result" || name === "timer") endOperation(subject);
		if (name === "message" && id !== null && !requests.has(key))
			requests.set(key, { request: [subject, type, id], waits: scope });
		onCall(text);
	};
}`;

const hooksByParent = new Map([
	["AwaitExpression", "awaited"],
	["ReturnStatement", "returned"],
	["ArrowFunction", "returned"],
]);

/** Keeps the line numbers. */
function traceModule({ name, code }: SandboxScript): SandboxScript {
	const parts: string[] = [];
	let offset = 0;
	let line = 1;
	const copyUpTo = (end: number): void => {
		const text = code.slice(offset, end);
		parts.push(text);
		line += text.split("\n").length - 1;
		offset = end;
	};
	const hookOf = ({ type, node }: SyntaxRef): string | undefined =>
		type.is("Expression") ? hooksByParent.get(node.parent?.name ?? "") : undefined;
	parser
		.parse(code)
		.cursor()
		.iterate(
			(operand) => {
				const hook = hookOf(operand);
				if (hook === undefined) return;
				copyUpTo(operand.from);
				parts.push(` quorateTracer.${hook}(quorateTracer.serial, ${JSON.stringify(`    at ${name}:${line}`)}, (`);
			},
			(operand) => {
				if (hookOf(operand) === undefined) return;
				copyUpTo(operand.to);
				parts.push("))");
			},
		);
	return { name, code: parts.join("") + code.slice(offset) };
}

/** @param scripts the runtime, the program's modules, and a last script that hides the host */
export function traceScripts(scripts: readonly SandboxScript[]): readonly SandboxScript[] {
	const modules = scripts.slice(1, -1).map(traceModule);
	return [...scripts.slice(0, 1), { name: "<quorate>", code: tracer }, ...modules, ...scripts.slice(-1)];
}
