{
  const pauseMs = 30000;
  let typed = -pauseMs;
  addEventListener("input", () => (typed = performance.now()));
  addEventListener("submit", () => (typed = Infinity));
  setInterval(async () => {
    const answer = await fetch("/locked").catch(() => null);
    const unlocked = answer && answer.status !== 204;
    const shown = document.querySelector("[data-county]")?.dataset.county;
    const outdated = answer && shown && shown !== answer.headers.get("County-Refusal");
    if ((unlocked || outdated) && performance.now() - typed > pauseMs) {
      location.replace(document.querySelector("input[name=back]").value);
    }
  }, 2000);
}
