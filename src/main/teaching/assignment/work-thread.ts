/** Entry point of a `WorkPool` thread. */

import { installSandbox } from "../../threads/install-sandbox.ts";
import { serveTasks } from "../../threads/serve-requests.ts";
import { workerTasks } from "./worker-tasks.ts";

installSandbox();
serveTasks(workerTasks);
