// Waits for what a service's worker does after the request that asked for it.
"use strict";
const { setTimeout } = require("node:timers/promises");
const { errors } = require("playwright-core");

/** Long enough that a busy machine is not taken for an outage. */
const TIMEOUT_MS = 60_000;
const RELOAD_INTERVAL_MS = 2_000;
const SHORT_RELOAD_INTERVAL_MS = 200;
const LONGEST_EXPORT_MS = 15 * 60_000;
const CHINA_OFFSET_MS = 8 * 3_600_000;

/**
 * Waits until the page shows `target` and no work in progress, so that it cannot reload itself during the next step.
 * A page that shows progress must reload itself. Any other page, such as that of a parked case, is reloaded here.
 * @param {import("playwright-core").Page} page
 * @param {import("playwright-core").Locator} target
 */
const awaitWorkerResult = async (page, target) => {
  const result = page.locator("body:not(:has(#progress))").locator(target);
  const deadline = Date.now() + TIMEOUT_MS;

  for (;;) {
    try {
      await result.waitFor({ timeout: RELOAD_INTERVAL_MS });
      break;
    } catch (error) {
      if (!(error instanceof errors.TimeoutError) || Date.now() > deadline) throw error;
    }

    // Chromium refuses a reload while the page reloads itself. The deadline still ends the wait.
    if (!(await page.locator("#progress").isVisible())) await page.reload().catch(() => undefined);
  }
  await page.waitForLoadState();
};

/**
 * Reloads a page that never reloads itself, until it has `target`.
 * @param {import("playwright-core").Page} page
 * @param {import("playwright-core").Locator} target
 */
const reloadUntilShown = async (page, target) => {
  const deadline = Date.now() + TIMEOUT_MS;

  await page.waitForLoadState();
  while (!(await target.count())) {
    if (Date.now() > deadline) throw new Error(`${page.url()} still lacks ${target}`);
    await page.waitForTimeout(SHORT_RELOAD_INTERVAL_MS);
    await page.reload();
  }
};

/** Waits for the new year in China if it begins before an export can end: every licence and certificate ends with its year. */
const awaitNewYearIfNear = async () => {
  const year = new Date(Date.now() + CHINA_OFFSET_MS).getUTCFullYear();
  const remaining = Date.UTC(year + 1, 0, 1) - CHINA_OFFSET_MS - Date.now();
  if (remaining < LONGEST_EXPORT_MS) await setTimeout(remaining + 1_000);
};

module.exports = { CHINA_OFFSET_MS, TIMEOUT_MS, awaitNewYearIfNear, awaitWorkerResult, reloadUntilShown };
