export function toolEnvironment(): NodeJS.ProcessEnv;
