import { jobLossOfGroupDeletion, jobLossOfTopicDeletion, jobLossOfTrim } from "@chronik/client";
import type { JobLoss } from "../../../api.ts";
import type { ApiRequest } from "../api-request.ts";

/** `GET topics/<name>/empty-preview` */
export async function previewEmptying({ cluster }: ApiRequest, [topic]: readonly string[]): Promise<JobLoss> {
  return { warnings: await jobLossOfTrim(cluster, topic!) };
}

/** `GET topics/<name>/delete-preview` */
export async function previewTopicDeletion({ cluster }: ApiRequest, [topic]: readonly string[]): Promise<JobLoss> {
  return { warnings: await jobLossOfTopicDeletion(cluster, topic!) };
}

/** `GET groups/<id>/delete-preview` */
export async function previewGroupDeletion({ cluster }: ApiRequest, [group]: readonly string[]): Promise<JobLoss> {
  return { warnings: await jobLossOfGroupDeletion(cluster, group!) };
}
