/** Entry point of a `BatchPool` thread. */
import { batchTasks } from "./batch-tasks.ts";
import { serveTasks } from "./serve-tasks.ts";
import { installSandbox } from "../threads/install-sandbox.ts";

installSandbox();
serveTasks(batchTasks);
