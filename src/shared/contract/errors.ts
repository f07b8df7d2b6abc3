/** Former names of the error conversions, until their last importers use `shared/errors.ts`. */
export { deserialiseError as errorFromView, type SerialisedError as ErrorView, serialiseError as errorViewOf } from "../errors.ts";
