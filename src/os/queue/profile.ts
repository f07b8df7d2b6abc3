/** The words, measures and recipe of `queue` and `queue-worker`. Data only: the window loads it. */
import type { ServiceProfiles } from "../../shared/service/profile.ts";
import { holds, type ReadyPart, singleNode } from "../../shared/service/recipe.ts";

const queueWithWorkers: ReadyPart = {
	id: "queue-with-workers",
	rank: 11,
	title: "Queue with workers",
	summary: "A web server puts slow work into a queue, and two workers share it.",
	keywords: ["message queue", "background jobs", "producer", "consumer", "SQS", "RabbitMQ", "Celery"],
	members: [
		singleNode("buyers", "client", "crowd", { target: "<app>", visitors: 50, ratePerSecond: 5, idempotentRatio: 0 }),
		singleNode("app", "app", "web-server", { meanWork: "1ms", queue: "<queue>" }),
		singleNode("queue", "queue", "queue"),
		{ ...singleNode("db", "database", "db-server"), isShared: true, isBelowPrevious: true },
		{ ...singleNode("worker", "consumer", "queue-worker", { queue: "<queue>" }), count: 2 },
	],
	main: "app",
	links: [
		["buyers", "app"],
		["app", "queue"],
		["worker", "queue"],
	],
	checks: [holds("no-lost-message", "queue.noLostMessage"), holds("no-duplicate", "queue.noDuplicate")],
	joinNote: "The new web server has visitors and a queue of its own. All queues keep their messages in one database.",
};

export const profiles = {
	queue: {
		title: "Queue",
		category: "web",
		keywords: ["message broker", "visibility timeout", "dead-letter queue", "SQS", "RabbitMQ"],
		summary: "Keeps messages in the database, and delivers each of them until a worker acknowledges it.",
		measures: {
			measurements: [
				{ name: "queue.waiting", noun: "number of waiting messages" },
				{ name: "queue.dead", noun: "number of dead letters" },
			],
		},
		violations: {
			"queue.noLostMessage": { one: "a message was lost", many: "messages were lost" },
			"queue.noDuplicate": { one: "a message took effect more than once", many: "messages took effect more than once" },
		},
		recipe: queueWithWorkers,
		timers: [{ name: "queue.visibility", label: "visibility timeout" }],
		traffic: { calls: [{ service: "db-server" }] },
		readsTimeOfDay: false,
		view: "queues",
	},
	"queue-worker": {
		title: "Queue worker",
		category: "web",
		workloadSettings: ["work"],
		keywords: ["consumer", "at least once", "at most once", "idempotent", "background job"],
		summary: "Takes messages from a queue, one at a time, and saves the effect of each in the database.",
		measures: { spans: [{ name: "queue.process", one: "job", many: "jobs", canFail: true, isRequest: false }] },
		recipe: queueWithWorkers,
		serverSetting: { key: "queue", services: ["queue"] },
		traffic: { calls: [{ setting: "queue" }, { setting: "calls" }, { service: "db-server" }] },
		readsTimeOfDay: false,
		view: "queues",
	},
} satisfies ServiceProfiles;
