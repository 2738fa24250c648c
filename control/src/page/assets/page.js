// Keeps the page at the control address up to date, and sends what its buttons and forms ask for.
// The server renders all HTML. This script copies the differences into the regions marked `data-live`.

const REFRESH_MS = 1000;
const REFRESH_TIMEOUT_MS = 30_000;
const OUTCOME_MS = 5000;

let frozen = false;
let loading = new AbortController();
let nextRefresh = 0;
let outcomeEnds = 0;
/** The query that the live regions show. */
let shown = location.search;

/** @param {string} id */
function byId(id) {
  const element = document.getElementById(id);
  if (!element) throw new Error(`the page has no #${id}`);
  return element;
}

/**
 * Leaves unchanged text alone, so that screen readers do not repeat it.
 * @param {string} id
 * @param {string} text
 * @param {string} classes
 */
function say(id, text, classes) {
  const element = byId(id);
  if (element.textContent !== text) element.textContent = text;
  element.className = classes;
}

/** @param {Node} node */
function keyOf(node) {
  return node instanceof HTMLElement ? `${node.nodeName} ${node.dataset.key ?? ""}` : node.nodeName;
}

/**
 * Makes `old` look like `fresh`. Nodes that stay are kept, and with them focus, input and scroll positions.
 * @param {Node} old
 * @param {Node} fresh
 */
function patch(old, fresh) {
  if (old.isEqualNode(fresh)) return;
  if (!(old instanceof Element && fresh instanceof Element)) {
    old.nodeValue = fresh.nodeValue;
    return;
  }
  for (const name of old.getAttributeNames()) {
    if (!fresh.hasAttribute(name) && name !== "open" && name !== "aria-busy") old.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  const unused = [...old.childNodes];
  const children = [...fresh.childNodes].map((child) => {
    const key = keyOf(child);
    const at = unused.findIndex((node) => keyOf(node) === key);
    const [kept] = at < 0 ? [] : unused.splice(at, 1);
    if (kept) patch(kept, child);
    return kept ?? child;
  });
  for (const node of unused) node.remove();
  children.forEach((child, at) => {
    if (old.childNodes[at] !== child) old.insertBefore(child, old.childNodes[at] ?? null);
  });
}

/**
 * Shows timestamps in the local time zone, with the date unless it is today's.
 * @param {Document} page
 */
function formatTimes(page) {
  for (const element of page.querySelectorAll("[data-time]")) {
    const time = new Date(Number(element.getAttribute("data-time")));
    if (!(time.getTime() >= 0)) continue;
    const day = time.toDateString() === new Date().toDateString() ? "" : `${time.toLocaleDateString()} `;
    element.textContent = `${day}${time.toTimeString().slice(0, 8)}.${String(time.getMilliseconds()).padStart(3, "0")}`;
  }
}

/**
 * Gives each cell its column's heading, which narrow screens show above it.
 * @param {Document} page
 */
function labelCells(page) {
  for (const cell of page.querySelectorAll("td")) {
    if (cell.colSpan === 1) cell.dataset.label = cell.closest("table")?.rows[0]?.cells[cell.cellIndex]?.textContent;
  }
}

/** @param {Document} fresh */
function show(fresh) {
  labelCells(fresh);
  formatTimes(fresh);
  document.title = fresh.title;
  for (const region of fresh.querySelectorAll("[data-live]")) {
    const old = byId(region.id);
    const hadFocus = old.contains(document.activeElement);
    patch(old, region);
    if (hadFocus && !old.contains(document.activeElement)) old.focus({ preventScroll: true });
  }
  shown = location.search;
}

/** Whether the user wants the page to stand still. */
function held() {
  return frozen || getSelection()?.isCollapsed === false;
}

function showStatus() {
  if (document.body.classList.contains("stale")) say("status", "Offline", "badge bad");
  else if (held()) say("status", frozen ? "Frozen" : "Text selected", "badge warn");
  else say("status", "Live", "badge good");
}

/** @param {boolean} asked Whether the user caused it. Only then does a held page change. */
async function refresh(asked) {
  clearTimeout(nextRefresh);
  loading.abort();
  const { signal } = (loading = new AbortController());
  if (asked || !(held() || document.hidden)) {
    let problem = "";
    try {
      const limit = AbortSignal.any([signal, AbortSignal.timeout(REFRESH_TIMEOUT_MS)]);
      const response = await fetch(location.href, { signal: limit });
      const fresh = new DOMParser().parseFromString(await response.text(), "text/html");
      if (!response.headers.get("content-type")?.startsWith("text/html")) problem = `responds with ${response.status}`;
      else if (asked || !held()) show(fresh);
    } catch {
      problem = "does not respond";
    }
    if (signal.aborted) return;
    document.body.classList.toggle("stale", problem !== "");
    say("offline", problem && `${location.host} ${problem}. This is its last known state. Retrying…`, "bad");
  }
  showStatus();
  nextRefresh = setTimeout(refresh, REFRESH_MS, false);
}

/** Shows the view in the address bar. */
async function arrive() {
  await refresh(true);
  for (const form of byId("view").querySelectorAll("form")) form.reset();
}

/**
 * Calls the control address, and reports the outcome. An error stays until it is dismissed.
 * @param {HTMLElement} button With `data-call`, such as "POST /faults", and `data-done`.
 * @param {string | undefined} body
 */
async function send(button, body) {
  const { call = "", done = "", confirm: question } = button.dataset;
  if (button.ariaBusy || (question && !confirm(question))) return;
  const [method, path = ""] = call.split(" ");
  button.ariaBusy = "true";
  clearTimeout(outcomeEnds);
  say("outcome", `${button.textContent}: waiting for the cluster…`, "note plain");
  /** @type {{ error?: string }} */
  const { error } = await fetch(path, { method, body, headers: { "content-type": "application/json" } })
    .then((response) => (response.ok ? {} : response.json()))
    .catch(() => ({ error: `${location.host} did not respond` }));
  clearTimeout(outcomeEnds);
  say("outcome", error ? `Failed: ${error}` : done, error ? "note bad" : "note good");
  if (!error) outcomeEnds = setTimeout(dismiss, OUTCOME_MS);
  button.ariaBusy = null;
  await refresh(true);
}

function dismiss() {
  say("outcome", "", "");
}

/**
 * The fields of a form that are enabled and filled in.
 * @param {HTMLFormElement} form
 */
function fieldsOf(form) {
  const inputs = [...form.querySelectorAll("select"), ...form.querySelectorAll("input")];
  const filled = inputs.filter((input) => !input.disabled && input.value !== "");
  return Object.fromEntries(
    filled.map(({ name, value, dataset }) => {
      return [name, "number" in dataset && Number.isFinite(Number(value)) ? Number(value) : value];
    }),
  );
}

/** Offers only the fields that the chosen kind of fault has. */
function showFieldsOfKind() {
  for (const label of document.querySelectorAll("label")) {
    if (!label.dataset.kinds || !label.form) continue;
    label.hidden = !label.dataset.kinds.split(" ").includes(String(fieldsOf(label.form).kind));
    label.control?.toggleAttribute("disabled", label.hidden);
  }
}

document.addEventListener("click", async (event) => {
  const target = event.target instanceof Element ? event.target.closest("button, a[data-view]") : null;
  if (target instanceof HTMLButtonElement && target.dataset.call && event.detail > 1) {
    // The second click of a double click would repeat the call, or hit the button that has moved here since.
    event.preventDefault();
  } else if (target instanceof HTMLButtonElement && target.dataset.call && !target.form) {
    await send(target, target.dataset.body);
  } else if (target instanceof HTMLAnchorElement && !(event.ctrlKey || event.metaKey || event.shiftKey)) {
    event.preventDefault();
    history.pushState(null, "", target.href);
    await arrive();
    if (target.rel) return; // A link to the next or previous rows keeps its place.
    byId("view").focus({ preventScroll: true });
    scrollTo(0, 0);
  }
});

document.addEventListener("submit", async (event) => {
  event.preventDefault();
  if (event.target instanceof HTMLFormElement && event.submitter) {
    await send(event.submitter, JSON.stringify(fieldsOf(event.target)));
  }
});

document.addEventListener("input", async ({ target }) => {
  if (!(target instanceof HTMLInputElement && target.type === "search")) return;
  const url = new URL(location.href);
  url.searchParams.set(target.name, target.value);
  url.searchParams.delete(target.dataset.pager ?? "");
  history.replaceState(null, "", url);
  await refresh(true);
});

byId("freeze").addEventListener("click", () => {
  frozen = !frozen;
  byId("freeze").ariaPressed = String(frozen);
  showStatus();
});

byId("outcome").addEventListener("click", () => getSelection()?.isCollapsed && dismiss());
document.addEventListener("keydown", ({ key }) => key === "Escape" && dismiss());
document.addEventListener("change", showFieldsOfKind);
document.addEventListener("selectionchange", showStatus);
addEventListener("popstate", () => location.search !== shown && arrive());
addEventListener("pageshow", showFieldsOfKind);

labelCells(document);
formatTimes(document);
showStatus();
nextRefresh = setTimeout(refresh, REFRESH_MS, false);
