/** The work of the load generator. One leader serves all keys, so its requests have none. Pure. */

import type { WorkDeclaration } from "../../shared/health/work.ts";
import { declareSpans, requestKind } from "../common/work.ts";
import { requestSpan } from "./load-generator.ts";

export const storeLoadWork: WorkDeclaration = (run, openBook) => declareSpans(run, openBook(requestKind), requestSpan);
