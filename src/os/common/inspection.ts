/** Ties a service's `inspect()` to the schema with which a storyteller reads it. Pure. */
import type { Inspection } from "../../core/node-api.ts";
import type { Schema, SchemaType } from "../../shared/encoding/value-schema.ts";

/** The result has at least the fields of the schema. */
export type Inspected<Declared extends Schema> = SchemaType<Declared> & Inspection;
