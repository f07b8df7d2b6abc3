/** The programs' API, as its type definitions declare it. */
import definitions from "../../../../resources/programs/quorate.d.ts?raw";
import { readProgramApi } from "../../../teaching/program-check/program-api.ts";

export const api = readProgramApi(definitions);
