/**
 * A Maelstrom echo server with one fault, for the tests of `--bin`: `node fake-node.mjs FAULT PID_FILE`. It starts a
 * child of its own, and appends both process IDs to the file.
 */
import { spawn } from "node:child_process";
import { appendFileSync, writeSync } from "node:fs";
import { createInterface } from "node:readline";

const [fault, pidFile] = process.argv.slice(2);
const helper = spawn("sleep", ["600"], { stdio: "inherit" });
appendFileSync(pidFile, `${process.pid}\n${helper.pid}\n`);
process.on("SIGTERM", () => {});
writeSync(2, "starting up\n");

function reply({ src, dest, body }, fields) {
	// JSON.stringify cannot write this integer.
	const line = JSON.stringify({
		src: dest,
		dest: src,
		body: { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields },
	});
	process.stdout.write(`${line.replace('"LONG"', "9007199254740993")}\r\n`);
}

let requestCount = 0;
let init;
let gapMsMax = 0;
let lastTickMs = performance.now();
setInterval(() => {
	gapMsMax = Math.max(gapMsMax, performance.now() - lastTickMs);
	lastTickMs = performance.now();
}, 20);

const faults = {
	// The second request shows that the first reply has been recorded.
	marker(message) {
		if (++requestCount === 2) appendFileSync(`${pidFile}.second-request`, "");
		reply(message, { echo: message.body.echo });
	},
	none: (message) => reply(message, { echo: message.body.echo, id: "LONG" }),
	json: () => process.stdout.write("hello\n"),
	exit: () => process.exit(3),
	flood: (message) => setInterval(() => Array.from({ length: 500 }, () => reply(message, {})), 1),
	long: () => process.stdout.write("x".repeat(2_000_000)),
	stranger: (message) => reply({ ...message, src: "nobody" }, {}),
	silent: () => {},
	// Reports the longest time for which it did not run.
	gaps: (message) => reply(message, { echo: message.body.echo, gapMsMax }),
	callsFirst(message) {
		writeSync(2, `${JSON.stringify(message)}\n`);
		if (message.src === "lin-kv") reply(init, {});
		else faults.none(message);
	},
};

createInterface({ input: process.stdin }).on("line", (line) => {
	const message = JSON.parse(line);
	if (message.body.type !== "init") faults[fault](message);
	else if (fault === "exitEarly") process.exit(0);
	else if (fault === "callsFirst") {
		init = message;
		writeSync(1, `${JSON.stringify({ src: init.dest, dest: "lin-kv", body: { type: "write", key: 1, value: 1 } })}\n`);
	} else if (fault !== "noInit") reply(message, {});
});
