// Draws a fictional A4 laboratory report, in print of 6 to 9 points, as a phone's 12-megapixel camera sees it: askew on
// a wooden table, unevenly lit, with sensor noise. The result is a JPEG File of at least 2.4 MB.
(async () => {
  const canvas = Object.assign(document.createElement('canvas'), { width: 3024, height: 4032 });
  const pen = canvas.getContext('2d', { willReadFrequently: true });
  let seed = 1;
  const random = () => (seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) / 2 ** 32;

  pen.fillStyle = '#8a6240';
  pen.fillRect(0, 0, canvas.width, canvas.height);
  for (let i = 0; i < 3000; i++) {
    pen.fillStyle = `rgba(50, 25, 10, ${random() / 5})`;
    pen.fillRect(random() * canvas.width, random() * canvas.height - 500, 2 + random() * 8, 1000);
  }

  // From here on the unit is a millimetre of paper.
  pen.setTransform(new DOMMatrix().translate(230, 110).rotate(1.2).scale(12.6));
  pen.fillStyle = '#eeebe2';
  pen.fillRect(0, 0, 210, 297);
  pen.fillStyle = '#26262b';
  const print = (text, x, y, points) => {
    pen.font = `${points * 0.3528}px "Noto Serif CJK SC", serif`;
    pen.fillText(text, x, y);
  };
  print('示范县人民医院检验报告单', 66, 16, 18);
  print('姓名：王样例  性别：女  年龄：76 岁  科室：内科  标本：静脉血  样本号：20300108-0386', 10, 25, 9);
  const tests = [
    ['白细胞计数 WBC', '10^9/L'], ['血红蛋白 HGB', 'g/L'], ['嗜碱性粒细胞 BASO', '%'], ['糖化血红蛋白 HbA1c', '%'],
    ['丙氨酸氨基转移酶 ALT', 'U/L'], ['肌酐 CREA', 'μmol/L'], ['低密度脂蛋白 LDL-C', 'mmol/L'], ['癌胚抗原 CEA', 'ng/mL'],
    ['促甲状腺激素 TSH', 'mIU/L'],
  ];
  for (let row = 0; row < 110; row++) {
    const x = row < 55 ? 10 : 108, y = 34 + (row % 55) * 4.4, [name, unit] = tests[row % tests.length];
    print(`${row + 1} ${name}`, x, y, 7.5);
    print((random() * 12).toFixed(2) + ['', '', ' ↑', ' ↓'][row % 4], x + 42, y, 7.5);
    print(`${(random() * 4).toFixed(2)}-${(5 + random() * 5).toFixed(2)}`, x + 58, y, 7.5);
    print(unit, x + 79, y, 7.5);
    pen.fillRect(x, y + 1.2, 92, 0.08);
  }
  print('本报告仅对所检标本负责，如有疑问请于 3 日内联系检验科。参考区间 0.38-5.86，复核 6.08，稀释 1:38。', 10, 284, 6);

  const image = pen.getImageData(0, 0, canvas.width, canvas.height);
  for (let i = 0; i < image.data.length; i += 4) {
    const light = 1 - 0.2 * i / image.data.length - 0.1 * (i / 4 % canvas.width) / canvas.width;
    const noise = (random() + random() - 1) * 12;
    for (let c = i; c < i + 3; c++) image.data[c] = image.data[c] * light + noise;
  }
  pen.putImageData(image, 0, 0);
  for (let quality = 0.8; ; quality += 0.01) {
    const jpeg = await new Promise((done) => { canvas.toBlob(done, 'image/jpeg', quality); });
    if (jpeg.size >= 2.4e6 || quality > 1) return new File([jpeg], 'report.jpg', { type: jpeg.type });
  }
})()
