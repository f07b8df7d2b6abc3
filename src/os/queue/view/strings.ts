/** UI strings for the picture and the captions of queues. */
import { pluralise } from "../../../shared/plural.ts";
import { formatThousands } from "../../../shared/units.ts";

export const queueStrings = {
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
	titleOf: (queue: string) => `Done for ${queue}`,
	inProgress: "being worked on",
	number: (number: number) => `#${number}`,
	step: (number: number, step: string) => `#${number} ${step}`,
	effect: ({ number, times }: { readonly number: number; readonly times: number }) =>
		times > 1 ? `#${number} ×${times}` : `#${number}`,
} as const;

/** What the effect of a message is called. */
export interface EffectWords {
	readonly title: string;
	readonly legends: { readonly [kind in keyof Omit<typeof queueStrings.details, "capacity" | "progress">]: string };
	/** After a number. */
	readonly damage: { readonly repeated: string; readonly lost: string };
	readonly steps: { readonly [step in "unsaved" | "saving" | "saved" | "skipped"]: string };
}

const messageLegends = { waiting: "waiting", delivered: "not acknowledged yet", dead: "dead letter" } as const;

export const workWords: EffectWords = {
	title: "Latest work done",
	legends: { ...messageLegends, once: "done once", repeated: "done more than once", lost: "never done" },
	damage: { repeated: "duplicated", lost: "lost" },
	steps: { unsaved: "not done", saving: "saving", saved: "done", skipped: "skipped" },
};

export const paymentWords: EffectWords = {
	title: "Payments",
	legends: { ...messageLegends, once: "paid once", repeated: "paid more than once", lost: "never paid" },
	damage: { repeated: "paid again", lost: "never paid" },
	steps: { unsaved: "not paid", saving: "paying", saved: "paid", skipped: "already paid" },
};

export const queueLessonStrings = {
	crashed: (number: number) => `down, had ${queueShelfStrings.number(number)}`,
	waiting: (count: number) => `${formatThousands(count)} waiting`,
} as const;
