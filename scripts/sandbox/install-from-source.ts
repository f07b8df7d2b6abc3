/** Import this to run programs from the sources, without a build. Tests and development scripts do. */
import { installSandboxEngine } from "../../src/core/sandbox/sandbox-engine.ts";
import { QuickJsEngine } from "../../src/main/sandbox/quickjs-engine.ts";
import { instrumentedQuickJs } from "./instrument.ts";

installSandboxEngine(() => new QuickJsEngine(instrumentedQuickJs()));
