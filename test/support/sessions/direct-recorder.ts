/** Re-exports the session recorder that runs on the caller's thread. */
export { DirectRecorder } from "../../../src/main/session-store/direct-recorder.ts";
