/** UI strings for the picture and the captions of queues. */
import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";

export const queueStrings = {
	rows: {
		waiting: "Waiting",
		delivered: "Delivered",
		dead: "Dead letters",
		once: "Once",
		repeated: "Repeated",
		lost: "Lost",
	},
	details: {
		capacity: "Capacity",
		waiting: "Waiting",
		delivered: "Delivered",
		dead: "Dead letters",
		once: "Done once",
		repeated: "Done more than once",
		lost: "Lost",
		progress: "Progress",
	},
	used: (count: number, capacity: number) => `${formatThousands(count)} of ${formatThousands(capacity)} places used`,
	more: (count: number) => `and ${formatThousands(count)} more`,
	earlier: "and earlier ones",
	note({ worker, deliveries }: { readonly worker: string | null; readonly deliveries: number }): string {
		if (worker !== null) return deliveries > 1 ? `at ${worker}, delivery ${deliveries}` : `at ${worker}`;
		return deliveries > 0 ? `after ${pluralise(deliveries, "delivery", "deliveries")}` : "";
	},
	delivery: (count: number) => `delivery\u00a0${count}`,
	beforeCrash: "as it was before the crash",
	effects: "Effects in the database",
	times: (count: number) => (count > 1 ? `(${count} times)` : ""),
	working: (deliveries: number) => (deliveries > 1 ? `working, delivery ${deliveries}` : "working"),
	idle: "idle",
	takesMessages: "takes messages",
	message: (number: number) => `message ${number}`,
	had: (number: number) => `had message ${number}`,
	failed: (number: number) => `message ${number} failed`,
	unsaved: "effect not saved",
	saving: "saving the effect",
	saved: "effect saved",
	skipped: "repeat skipped",
	acknowledged: "acknowledged",
	unacknowledged: "not acknowledged",
	loading: "reading its messages",
	full: "full",
	deadLetters: (count: number) => pluralise(count, "dead letter"),
	areWaiting: (count: number) => `${pluralise(count, "message is", "messages are")} waiting`,
	repeated: (count: number) => `${pluralise(count, "message")} took effect more than once`,
	lost: (count: number) => `${pluralise(count, "acknowledged message was", "acknowledged messages were")} lost`,
	isFull: (queue: string) => `${queue} is full`,
	isStopped: (queue: string) => `${queue} is not delivering messages`,
} as const;

export const queueOutlineStrings = {
	legend: "waiting message",
	waiting: (count: number) => [
		pluralise(count, "message waits", "messages wait"),
		`${formatThousands(count)} waiting`,
		formatThousands(count),
	],
} as const;

export const queueShelfStrings = {
	noun: ["message", "messages"],
	title: "Latest work done",
	titleOf: (queue: string) => `Done for ${queue}`,
	legends: {
		waiting: "waiting",
		delivered: "not acknowledged yet",
		dead: "dead letter",
		once: "done once",
		repeated: "done more than once",
		lost: "never done",
	},
	inProgress: "being worked on",
	number: (number: number) => `#${number}`,
	effect: ({ number, times }: { readonly number: number; readonly times: number }) =>
		times > 1 ? `#${number} ×${times}` : `#${number}`,
	damage: ({ repeated, lost }: { readonly repeated: number; readonly lost: number }) =>
		[repeated > 0 && `${formatThousands(repeated)} duplicated`, lost > 0 && `${formatThousands(lost)} lost`]
			.filter(Boolean)
			.join(", "),
} as const;
