// @ts-check
// Prints the official follow-up forms.
document.getElementById('print')?.addEventListener('click', () => window.print());
