/** The services that the fault search covers, and why it skips the others. */
import type { ServiceUnderTest } from "./cluster.ts";
import { cartsService, couplingService, filmsService } from "./services/applications.ts";
import { commitService } from "./services/commit.ts";
import { databaseService } from "./services/database.ts";
import { filesService } from "./services/files.ts";
import {
	broadcastService,
	clocksService,
	deadlockService,
	electionsService,
	gossipService,
	mutexService,
	snapshotService,
	timeService,
} from "./services/groups.ts";
import { jobsService } from "./services/jobs.ts";
import { maelstromService } from "./services/maelstrom.ts";
import { membershipService } from "./services/membership.ts";
import { pairService } from "./services/pair.ts";
import { paxosService } from "./services/paxos.ts";
import { quorumService } from "./services/quorum-store.ts";
import { raftService } from "./services/raft.ts";
import { searchService } from "./services/search.ts";
import { shellService } from "./services/shell.ts";
import { cacheService, queueService } from "./services/shop.ts";
import { ticketsService } from "./services/tickets.ts";

export const servicesUnderTest: readonly ServiceUnderTest[] = [
	broadcastService,
	cacheService,
	cartsService,
	clocksService,
	commitService,
	couplingService,
	databaseService,
	deadlockService,
	electionsService,
	filesService,
	filmsService,
	gossipService,
	jobsService,
	maelstromService,
	membershipService,
	mutexService,
	pairService,
	paxosService,
	queueService,
	quorumService,
	raftService,
	searchService,
	shellService,
	snapshotService,
	ticketsService,
	timeService,
];

const noGuarantees = "has no guarantees that faults could violate";
const judgesExercise = "is part of an exercise; scripts/test-exercises.ts runs it under random faults";

/** Reasons for skipping, by service name. */
export const servicesNotTested: { readonly [service: string]: string } = {
	chatter: noGuarantees,
	drives: "measures data loss over a year of drive failures; tests in src/os/drives compare it with the theory",
	"drives-coordinator": "see drives",
	echo: noGuarantees,
	"register-client": "only observes a store; the quorum store does not promise its invariant",
	process: "only plays back the recorded output of a real process",
	"exercise-backend": judgesExercise,
	"exercise-bank": judgesExercise,
	"exercise-balancing-judge": judgesExercise,
	"exercise-broadcast-judge": judgesExercise,
	"exercise-election-judge": judgesExercise,
	"exercise-customer": judgesExercise,
	"exercise-lamport-judge": judgesExercise,
	"exercise-leader-judge": judgesExercise,
	"exercise-plain-values": judgesExercise,
	"exercise-register-judge": judgesExercise,
	"exercise-register-probe": judgesExercise,
	"exercise-visitor": judgesExercise,
	"lin-tso": "stores its counter like lin-kv; tests in src/os/maelstrom restart it",
	"lww-kv": noGuarantees,
	misbehaving: "fails on purpose",
	ping: noGuarantees,
	program: "runs users' code, whose guarantees are their own",
	"seq-kv": "stores its values like lin-kv; tests in src/os/maelstrom check its order",
};
