/**
 * Correct and incorrect attempts at every task of the built-in lessons, as sequences of student inputs. See
 * `TaskAttempt.inputs` for the notation.
 */

import { agreement } from "./task-cases/agreement.ts";
import { keepTheData } from "./task-cases/keep-the-data.ts";
import { largeService } from "./task-cases/large-service.ts";
import { messagesAndSilence } from "./task-cases/messages-and-silence.ts";
import { oneAtATime } from "./task-cases/one-at-a-time.ts";
import { oneComputer } from "./task-cases/one-computer.ts";
import { oneSystem } from "./task-cases/one-system.ts";
import { shareTheWork } from "./task-cases/share-the-work.ts";
import { stayAvailable } from "./task-cases/stay-available.ts";
import type { TaskCases } from "./task-cases/task-case.ts";
import { timeAndOrder } from "./task-cases/time-and-order.ts";

export const taskCases: TaskCases = {
	...oneComputer,
	...oneSystem,
	...shareTheWork,
	...keepTheData,
	...stayAvailable,
	...messagesAndSilence,
	...timeAndOrder,
	...oneAtATime,
	...agreement,
	...largeService,
};
