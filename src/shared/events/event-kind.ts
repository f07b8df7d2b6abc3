/** Validates the name of an event kind. Separate from event-schema.ts, so that node threads do not load zod. Pure. */
import { z } from "../encoding/schema.ts";
import { type EventKind, eventKinds } from "./event-schema.ts";

export const kind = z.enum(eventKinds as readonly [EventKind, ...EventKind[]]);
