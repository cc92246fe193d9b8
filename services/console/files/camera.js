// Scans the code of a certificate with the device's camera. A picture that is chosen works everywhere.

import { read, reads } from "./reader.js";

/** Milliseconds until the camera is switched off without a code. */
const PATIENCE = 90_000;
/** Milliseconds between two frames. */
const PAUSE = 250;

const place = document.getElementById("scanner");
const video = place?.querySelector("video");
const button = place?.querySelector("button");
const told = place?.querySelector("p");

/** @param {string | undefined} text @param {string} [kind] */
const say = (text, kind = "") => {
  if (!told) return;
  told.textContent = text ?? "";
  told.className = `note ${kind}`;
  told.hidden = !text;
};

const stop = () => {
  if (!video || !button) return;
  if (video.srcObject instanceof MediaStream) for (const track of video.srcObject.getTracks()) track.stop();
  video.srcObject = null;
  video.hidden = true;
  button.textContent = button.dataset.start ?? "";
};

/** What the camera shows now. @param {HTMLVideoElement} video @returns {Promise<Blob | null>} */
const frame = (video) => {
  const canvas = document.createElement("canvas");
  [canvas.width, canvas.height] = [video.videoWidth, video.videoHeight];
  canvas.getContext("2d")?.drawImage(video, 0, 0);
  return new Promise((resolve) => canvas.toBlob(resolve, "image/jpeg", 0.9));
};

/** Hands the text of a code to the form, as if it had been pasted. @param {string} code */
const take = (code) => {
  const text = document.getElementById("text");
  if (text instanceof HTMLTextAreaElement) text.value = code;
  text?.dispatchEvent(new Event("input"));
  for (const input of document.querySelectorAll("input[type=file]")) if (input instanceof HTMLInputElement) input.value = "";
  navigator.vibrate?.(80);
  say(place?.dataset.read, "good");
  document.getElementById("vin")?.focus();
};

/** @param {HTMLVideoElement} video @param {MediaProvider} stream */
const scan = async (video, stream) => {
  const end = Date.now() + PATIENCE;
  while (video.srcObject === stream) {
    const picture = video.videoWidth ? await frame(video) : null;
    let code = null;
    try {
      code = picture && (await read(picture));
    } catch {
      // Without network only some browsers read codes.
      if (!reads) {
        stop();
        return say(place?.dataset.offline, "warn");
      }
    }
    if (video.srcObject !== stream) return;
    if (code) {
      stop();
      return take(code);
    }
    if (Date.now() > end) {
      stop();
      return say(place?.dataset.nothing, "warn");
    }
    await new Promise((resolve) => setTimeout(resolve, PAUSE));
  }
};

const start = async () => {
  if (!video || !button) return;
  // Browsers hand out the camera only to addresses with TLS.
  if (!navigator.mediaDevices) return say(place?.dataset.insecure, "warn");
  try {
    const wanted = { facingMode: "environment", width: { ideal: 1920 }, height: { ideal: 1080 } };
    const stream = await navigator.mediaDevices.getUserMedia({ video: wanted });
    video.srcObject = stream;
    video.hidden = false;
    button.textContent = button.dataset.stop ?? "";
    say(place?.dataset.hold);
    await video.play();
    await scan(video, stream);
  } catch (error) {
    stop();
    const denied = error instanceof DOMException && ["NotAllowedError", "SecurityError"].includes(error.name);
    say(denied ? place?.dataset.denied : place?.dataset.none, "warn");
  }
};

if (place && button) {
  place.hidden = false;
  button.addEventListener("click", () => {
    if (!video?.srcObject) return void start();
    stop();
    say("");
  });
  addEventListener("pagehide", stop);
  document.addEventListener("visibilitychange", () => document.hidden && stop());
}
