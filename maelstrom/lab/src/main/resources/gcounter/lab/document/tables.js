// Lets the reader sort each table of figures by a column, and copy it for a spreadsheet.
document.querySelectorAll(".data table").forEach(table => {
  const plain = cell => cell.matches(".n") ? cell.textContent.replace(/(?<=\d),(?=\d{3})/g, "") : cell.textContent;
  // An apostrophe keeps a spreadsheet from taking a name for a formula.
  const forSpreadsheet = cell => cell.matches(".n") ? plain(cell)
    : cell.textContent.replace(/[\t\r\n]+/g, " ").replace(/^(?=\s*[=+@'"-])/, "'");
  const number = cell => parseFloat(cell.querySelector("[data-order]")?.dataset.order
    ?? (cell.matches(".n") ? plain(cell).replace("M", "e6") : ""));
  // Cells without a number come last in both directions.
  const compare = (a, b, sign) => isNaN(number(a)) - isNaN(number(b))
    || sign * (number(a) - number(b) || plain(a).localeCompare(plain(b), "en", {numeric: true}));
  const button = (textContent, onclick) => Object.assign(document.createElement("button"), {textContent, onclick});

  const headings = [...table.tHead.rows[0].cells];
  headings.forEach((heading, column) => heading.replaceChildren(button(heading.textContent, () => {
    const sign = heading.ariaSort === "ascending" ? -1 : 1;
    headings.forEach(other => other.ariaSort = null);
    heading.ariaSort = sign > 0 ? "ascending" : "descending";
    const body = table.tBodies[0];
    body.append(...[...body.rows].sort((a, b) => compare(a.cells[column], b.cells[column], sign)));
  })));

  // navigator.clipboard is not available in a sandboxed frame or over plain HTTP.
  const copy = button("Copy table", () => {
    const write = event => {
      event.clipboardData.setData("text/plain",
        [...table.rows].map(row => [...row.cells].map(forSpreadsheet).join("\t") + "\n").join(""));
      event.preventDefault();
    };
    document.addEventListener("copy", write);
    copy.textContent = document.execCommand("copy") ? "Copied" : "Select the table to copy it";
    document.removeEventListener("copy", write);
    setTimeout(() => copy.textContent = "Copy table", 2000);
  });
  copy.className = "copy";
  table.closest(".data").append(copy);
});
