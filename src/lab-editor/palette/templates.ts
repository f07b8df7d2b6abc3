/**
 * The labs from which a new lab can start. They are source code, so that the window needs no call and the packages no
 * extra folder. Pure.
 */
import type { SourceFiles } from "../../shared/program/attached-files.ts";
import { applyEdit } from "../edits/apply-edit.ts";
import {
	judgeSource,
	programLab,
	pythonJudgeSource,
	starterFor,
	starterPath,
	starterSource,
} from "./program-template.ts";

export interface LabTemplate {
	readonly id: string;
	readonly title: string;
	readonly shows: string;
	readonly text: string;
	/** Its programs. */
	readonly files: SourceFiles;
}

function template(
	id: string,
	title: string,
	shows: string,
	body: string,
	files: { readonly [path: string]: string } = {},
): LabTemplate {
	return {
		id,
		title,
		shows,
		text: `format: 1\nid: ${id}\ntitle: ${title}\nshows: ${shows}\n${body}`,
		files: new Map(Object.entries(files)),
	};
}

const empty = `duration: 10s

# Add nodes, then link them.
nodes: []
`;

const webService = `duration: 10s

# Users can change parameters before a run. Below, \${servers} stands for the value.
parameters:
  - name: servers
    title: Web servers
    type: integer
    min: 2
    max: 20
    default: 3

nodes:
  - name: crowd
    role: client
    position: [0.1, 0.5]
    services:
      - service: crowd
        config:
          target: balancer
          ratePerSecond: 100
  - name: balancer
    role: balancer
    position: [0.45, 0.5]
    services:
      - service: balancer
        config:
          healthPeriod: 200ms
          healthFailures: 2
          retries: 2
  # A group: web-1, web-2 and so on. The balancer uses all nodes with the role web.
  - name: web-{n}
    count: \${servers}
    role: web
    positions: { from: [0.85, 0.2], to: [0.85, 0.8] }
    services:
      - service: web-server

links:
  - between: [crowd, balancer]
    latency: 20ms
  # A pattern links every node that it matches.
  - between: [balancer, web-*]
    latency: 1ms

# Commands with their times.
scenario:
  - 4s crash web-2
  - 7s restart web-2

checks:
  - id: served
    expression: errors of visit == 0
    shows: No visit fails.

# In free play, you can add up to three servers.
card:
  spares:
    - { nodes: web-*, count: 3 }

# A variant is the lab with one change that makes a check fail.
variants:
  - id: no-retries
    title: No retries
    breaks: served
    services:
      - { nodes: balancer, service: balancer, config: { retries: 0 } }
`;

const replicatedStore = `duration: 10s

nodes:
  - name: client
    role: client
    position: [0.15, 0.5]
    services:
      - service: store-load
        config:
          think: 100ms
  # The servers elect a leader with Raft. A write needs two of the three.
  - name: db-{n}
    count: 3
    role: database
    services:
      - service: store

links:
  - between: [client, db-*]
    latency: 10ms
  # Every server has a link to every other server.
  - between: [db-*, db-*]
    latency: 2ms

# Commands with their times.
scenario:
  - 3s crash db-1
  - 6s restart db-1

checks:
  - id: answered
    expression: errors of store-load.request == 0
    shows: No store request fails.
  - id: no-write-lost
    expression: holds store.linearizable
    shows: Every read returns the latest acknowledged write.

# A variant is the lab with one change that makes a check fail.
variants:
  - id: no-quorum
    title: Two of three servers crash
    breaks: answered
    scenario:
      - 3s crash db-1 db-2
`;

const election = `duration: 10s

# Users can change parameters before a run. Below, \${algorithm} stands for the value.
parameters:
  - name: algorithm
    title: Election algorithm
    type: choice
    choices: [bully, ring]
    default: bully

nodes:
  # A group: node-1 to node-4. The running node with the highest number wins.
  - name: node-{n}
    count: 4
    role: member
    services:
      - service: elections
        config:
          algorithm: \${algorithm}

links:
  # Every node has a link to every other node.
  - between: [node-*, node-*]
    latency: 5ms

# Commands with their times.
scenario:
  - 3s crash node-4
  - 7s restart node-4

checks:
  - id: one-winner
    expression: holds election.oneLeaderARound
    shows: Each election has at most one winner.
`;

export const labTemplates: readonly LabTemplate[] = [
	template("empty", "Empty lab", "Say here what your lab shows.", empty),
	template("web-service", "Web service", "A balancer hides the crash of a web server from its visitors.", webService),
	template(
		"replicated-store",
		"Replicated store",
		"Three servers keep every write, although one of them crashes.",
		replicatedStore,
	),
	template("election", "Election", "Four nodes elect a new leader after a crash.", election),
	template("program", "Your own program", "Three nodes run JavaScript that you can change.", programLab, {
		[starterPath]: starterSource,
		"judge.js": judgeSource,
	}),
	template(
		"python-program",
		"Python program",
		"Three nodes run Python that you can change.",
		programLab.replace(starterPath, "program.py").replace("judge.js", "judge.py"),
		{
			"program.py": starterFor("program.py"),
			"judge.py": pythonJudgeSource,
		},
	),
];

/** The editor directive of a shipped lab, whose relative path is wrong anywhere else. */
const relativeSchemaPattern = /^# yaml-language-server: \$schema=\.\.\/\.\.\/lab\.schema\.json\r?\n/;

/** The text of a new lab that starts as a copy of a template or another lab. */
export function newLabText(
	text: string,
	{ id, title }: { readonly id: string; readonly title?: string | undefined },
): string {
	return Object.entries({ id, ...(title === undefined ? {} : { title }) }).reduce(
		(current, [key, value]) => {
			const result = applyEdit(current, { kind: "set", path: [key], value });
			return result.isApplied ? result.text : current;
		},
		text.replace(relativeSchemaPattern, ""),
	);
}
