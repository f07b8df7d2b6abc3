/** The programs' API for tests of the warnings, which cannot read files themselves. */
import { readInstalledApi } from "../../../src/main/programs/program-warnings.ts";

export const programApi = readInstalledApi();
