/** Entry point of a `BatchPool` thread. */

import { installSandbox } from "../threads/install-sandbox.ts";
import { batchTasks } from "./batch-tasks.ts";
import { serveTasks } from "./serve-tasks.ts";

installSandbox();
serveTasks(batchTasks);
