// Keeps pages current and previews forms. Every page also works without this script.
"use strict";

const TIMEOUT_MILLISECONDS = 30000;
const TYPING_PAUSE_MILLISECONDS = 200;
const RETRY_MILLISECONDS = 1000;
let previews = 0;

// Changes only what differs, so that focus, selection, typed text and a screen reader's position survive.
function update(current, fresh) {
  if (current.nodeName !== fresh.nodeName || current.id !== fresh.id) {
    current.replaceWith(fresh);
  } else if (current.nodeType !== Node.ELEMENT_NODE) {
    if (current.nodeValue !== fresh.nodeValue) current.nodeValue = fresh.nodeValue;
  } else if (!current.isEqualNode(fresh)) {
    updateAttributes(current, fresh);
    updateChildren(current, fresh);
  }
}

function updateAttributes(current, fresh) {
  for (const name of current.getAttributeNames()) {
    // The user opens a <details>, not the server.
    if (name !== "open" && !fresh.hasAttribute(name)) current.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    if (current.getAttribute(name) !== value) current.setAttribute(name, value);
  }
}

function updateChildren(current, fresh) {
  let next = current.firstChild;
  for (const child of [...fresh.childNodes]) {
    const match = child.id ? current.querySelector(`:scope > #${CSS.escape(child.id)}`) : next && !next.id ? next : null;
    if (!match) {
      current.insertBefore(child, next);
      continue;
    }
    while (next !== match) next = remove(next);
    next = match.nextSibling;
    update(match, child);
  }
  while (next) next = remove(next);
}

function remove(node) {
  const next = node.nextSibling;
  node.remove();
  return next;
}

// Returns null if the console does not answer.
async function load(url, options) {
  const notice = document.getElementById("offline");
  try {
    const response = await fetch(url, { ...options, signal: AbortSignal.timeout(TIMEOUT_MILLISECONDS) });
    const page = new DOMParser().parseFromString(await response.text(), "text/html");
    notice.hidden = page.querySelector("main") !== null;
    return notice.hidden ? page : null;
  } catch {
    notice.hidden = false;
    return null;
  }
}

async function refreshWhileAsked() {
  for (let seconds; (seconds = Number(document.querySelector("main").dataset.refresh)) > 0; ) {
    await new Promise((resume) => setTimeout(resume, seconds * 1000));
    const page = document.hidden ? null : await load(location.href, { headers: { "X-Refresh": "true" } });
    // A refresh would reset the preview of a form that the user has changed.
    if (previews > 0) return;
    if (page) {
      document.title = page.title;
      for (const part of ["header", "main"]) update(document.querySelector(part), page.querySelector(part));
    }
  }
}

function previewSoon(form, delay) {
  const number = ++previews;
  setTimeout(async () => {
    if (number !== previews) return;
    const page = await load(form.dataset.preview, { method: "POST", body: new URLSearchParams(new FormData(form)) });
    if (number !== previews) return;
    const fresh = page?.getElementById("preview");
    const current = document.getElementById("preview");
    if (fresh) {
      update(current, fresh);
    } else {
      current.textContent = "The preview is not available at the moment.";
      previewSoon(form, RETRY_MILLISECONDS);
    }
  }, delay);
}

document.addEventListener("input", ({ target }) => {
  if (target.form?.dataset.preview) previewSoon(target.form, TYPING_PAUSE_MILLISECONDS);
});

// Browsers offer the clipboard only on HTTPS and loopback. Elsewhere the text is selected.
document.addEventListener("click", async ({ target }) => {
  const source = target.dataset.copy && document.getElementById(target.dataset.copy);
  if (!source) return;
  getSelection().selectAllChildren(source);
  if (!navigator.clipboard) return;
  await navigator.clipboard.writeText(source.textContent);
  target.nextElementSibling.textContent = "Copied.";
});

document.documentElement.classList.add("scripted");
refreshWhileAsked();
