/** Entry point of a `BatchPool` thread. */

import { installSandbox } from "../threads/install-sandbox.ts";
import { serveTasks } from "../threads/serve-requests.ts";
import { batchTasks } from "./batch-tasks.ts";

installSandbox();
serveTasks(batchTasks);
