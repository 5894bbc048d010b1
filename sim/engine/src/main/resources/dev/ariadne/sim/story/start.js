// Decompresses the data of a long run, and then starts the page's program.
(async () => {
  for (const packed of document.querySelectorAll('script[type="application/gzip"]')) {
    const bytes = Uint8Array.from(atob(packed.textContent), letter => letter.charCodeAt(0));
    packed.textContent = await new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('gzip'))).text();
  }
  const program = document.createElement('script');
  program.textContent = document.getElementById('program').textContent;
  document.body.append(program);
})();
