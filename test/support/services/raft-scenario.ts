/**
 * Runs Raft scenario scripts (golden files). A line starting with `>` is a command, and the indented lines below it are
 * its expected output. `#` starts a comment. `UPDATE_GOLDEN=1` regenerates the output.
 */
import type { MemberChange } from "../../../src/os/raft/membership.ts";
import type { RaftMessage, RaftOptions, Ready } from "../../../src/os/raft/types.ts";
import { RaftCluster, type RoutedMessage } from "./raft-cluster.ts";

function entriesText(entries: readonly { readonly index: number; readonly term: number }[]): string {
	return entries.length === 0 ? "" : ` entries ${entries.map(({ index, term }) => `${index}@${term}`).join(" ")}`;
}

function messageText(message: RaftMessage): string {
	switch (message.kind) {
		case "preVote":
			return `pre-vote for term ${message.term}? last entry ${message.lastIndex}@${message.lastTerm}`;
		case "vote":
			return `vote for term ${message.term}${message.transfer ? " (transfer)" : ""}? last entry ${message.lastIndex}@${message.lastTerm}`;
		case "preVoteReply":
			return `pre-vote ${message.granted ? "granted" : "refused"}, term ${message.term}`;
		case "voteReply":
			return `vote ${message.granted ? "granted" : "refused"}, term ${message.term}`;
		case "append":
			return `append term ${message.term} after ${message.previousIndex}@${message.previousTerm}${entriesText(message.entries)} commit ${message.commit}`;
		case "appendReply":
			if (message.ok) return `accepted up to ${message.index}, term ${message.term}`;
			return `refused at ${message.refused}, term ${message.term}, hint ${message.hintIndex}@${message.hintTerm}`;
		case "snapshot":
			return `snapshot up to ${message.index}@${message.lastTerm}, term ${message.term}`;
		case "snapshotReply":
			return `snapshot ${message.index}: continue at ${message.offset}`;
		case "timeoutNow":
			return `start an election now, term ${message.term}`;
	}
}

class Scenario {
	#cluster = new RaftCluster([]);
	#output: string[] = [];
	readonly #isolated = new Set<string>();

	/** Runs one command and returns its output. */
	play(line: string): readonly string[] {
		this.#output = [];
		const [command = "", ...args] = line.split(/\s+/);
		this.#execute(command, args);
		return this.#output;
	}

	#execute(command: string, args: readonly string[]): void {
		const [name = "", second = ""] = args;
		const handler = this.#handlers[command];
		if (handler === undefined) throw new Error(`unknown action "${command}"`);
		handler(name, second, args);
	}

	/** Handlers by command name. Each receives the first argument, the second, and all arguments. */
	readonly #handlers: { readonly [word: string]: (name: string, second: string, args: readonly string[]) => void } = {
		cluster: (_name, _second, args) => this.#createCluster(args),
		timeout: (name) => this.#cluster.timeOut(name),
		deliver: (from, to) => this.#deliver(from, to),
		lose: (from, to) => this.#dropMessages(from, to),
		wait: (duration) => {
			this.#cluster.nowUs += Number(duration);
		},
		cut: (_name, _second, args) => {
			for (const node of args) this.#isolated.add(node);
		},
		heal: () => this.#isolated.clear(),
		propose: (name, text) => {
			if (!this.#cluster.propose(name, text)) this.#print(`${name} refuses the command`);
		},
		learner: (name, node) => this.#change(name, { kind: "learner", node }),
		voter: (name, node) => this.#change(name, { kind: "voter", node }),
		remove: (name, node) => this.#change(name, { kind: "remove", node }),
		transfer: (name, to) => {
			this.#cluster.server(name).raft.transfer(to);
			this.#cluster.flush(name);
		},
		read: (name, id) => this.#read(name, Number(id), false),
		"lease-read": (name, id) => this.#read(name, Number(id), true),
		compact: (name) => this.#cluster.compact(name),
		crash: (name) => this.#cluster.crash(name),
		restart: (name) => this.#cluster.restart(name),
		show: () => this.#printServers(),
	};

	#change(name: string, change: MemberChange): void {
		const rejection = this.#cluster.change(name, change);
		if (rejection !== null) this.#print(`refused: ${rejection}`);
	}

	#read(name: string, id: number, byLease: boolean): void {
		this.#cluster.server(name).raft.read(id, byLease, this.#cluster.nowUs);
		this.#cluster.flush(name);
	}

	#print(line: string): void {
		this.#output.push(line);
	}

	#createCluster(args: readonly string[]): void {
		const options: { [option: string]: number | boolean } = {};
		const names: string[] = [];
		let voters: string[] | undefined;
		for (const arg of args) {
			const [key = "", value] = arg.split("=");
			if (value === undefined) names.push(key);
			else if (key === "voters") voters = value.split(",");
			else options[key] = value === "on" ? true : value === "off" ? false : Number(value);
		}
		this.#cluster = new RaftCluster(names, options as Partial<RaftOptions>, () => 0, voters ?? names);
		this.#cluster.onReady = (server, ready) => this.#printReady(server, ready);
		this.#isolated.clear();
	}

	#printReady(server: string, { hardState, snapshot, append, messages, committed, reads }: Ready): void {
		const { raft } = this.#cluster.server(server);
		if (hardState !== null)
			this.#print(
				`${server} stores term ${hardState.term}${hardState.vote === null ? "" : `, vote for ${hardState.vote}`} (${raft.role})`,
			);
		if (snapshot !== null) this.#print(`${server} installs the snapshot up to ${snapshot.index}`);
		if (append !== null) this.#print(`${server} writes${entriesText(append.entries)} after ${append.after}`);
		for (const { to, message } of messages) this.#print(`${server} -> ${to}: ${messageText(message)}`);
		for (const { index, body } of committed)
			this.#print(`${server} applies ${index}: ${body.kind === "command" ? String(body.command) : body.kind}`);
		for (const { id, index } of reads)
			this.#print(index < 0 ? `${server} cannot answer read ${id}` : `${server} can answer read ${id} at ${index}`);
	}

	#isDeliverable = ({ from, to }: RoutedMessage): boolean => !this.#isolated.has(from) && !this.#isolated.has(to);

	/**
	 * `deliver` runs until no messages are left. `deliver a b` delivers only those currently in flight from a to b (`*`
	 * matches any server).
	 */
	#deliver(from: string, to: string): void {
		if (from === "") {
			this.#cluster.deliverAll(this.#isDeliverable);
			return;
		}
		const selected = this.#cluster.inFlight.filter(
			(envelope) => (from === "*" || envelope.from === from) && (to === "*" || envelope.to === to),
		);
		this.#cluster.inFlight = this.#cluster.inFlight.filter((envelope) => !selected.includes(envelope));
		for (const envelope of selected) if (this.#isDeliverable(envelope)) this.#cluster.deliver(envelope);
	}

	#dropMessages(from: string, to: string): void {
		this.#cluster.inFlight = this.#cluster.inFlight.filter(
			(envelope) => !((from === "*" || envelope.from === from) && (to === "*" || envelope.to === to)),
		);
	}

	#printServers(): void {
		for (const [name, { raft, up }] of this.#cluster.servers) {
			const { voters, learners } = raft.members;
			const members = learners.length > 0 ? `${voters.join("")}+${learners.join("")}` : voters.join("");
			this.#print(
				`${name}${up ? "" : " (down)"} ${raft.role} term ${raft.term} commit ${raft.commit} members ${members} log ${this.#cluster.formatLog(name) || "-"}`,
			);
		}
	}
}

/** Runs a script and returns its text with the actual output under each command. */
export function playScript(text: string): string {
	const scenario = new Scenario();
	const out: string[] = [];
	for (const line of text.split("\n")) {
		if (line.startsWith("    ")) continue;
		out.push(line);
		if (!line.startsWith("> ")) continue;
		for (const result of scenario.play(line.slice(2).trim())) out.push(`    ${result}`);
	}
	return out.join("\n");
}
