import { expect, it } from 'vitest';
import { describeDevice } from '../../../src/gateway/sessions/device.ts';

const webKit = 'AppleWebKit/605.1.15 (KHTML, like Gecko)';
const blink = 'AppleWebKit/537.36 (KHTML, like Gecko)';
const x11 = 'Mozilla/5.0 (X11; Linux x86_64)';
const mac = 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7)';
const windows = 'Mozilla/5.0 (Windows NT 10.0; Win64; x64)';
const android = 'Mozilla/5.0 (Linux; Android 10; K)';
const iPhone = 'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X)';
const iPad = 'Mozilla/5.0 (iPad; CPU OS 18_5 like Mac OS X)';

it.each([
  // Computers
  [`${windows} ${blink} Chrome/138.0.0.0 Safari/537.36`, 'Chrome on Windows'],
  [`${x11} ${blink} HeadlessChrome/138.0.0.0 Safari/537.36`, 'Chrome on Linux'],
  [`${x11} ${blink} Ubuntu Chromium/80.0.3987.163 Chrome/80.0.3987.163 Safari/537.36`, 'Chrome on Linux'],
  [`Mozilla/5.0 (X11; CrOS x86_64 14541.0.0) ${blink} Chrome/138.0.0.0 Safari/537.36`, 'Chrome on ChromeOS'],
  [`${mac} ${webKit} Version/18.5 Safari/605.1.15`, 'Safari on Mac'],
  [`${x11} ${webKit} Version/18.0 Safari/605.1.15`, 'Browser on Linux'],
  ['Mozilla/5.0 (X11; Ubuntu; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0', 'Firefox on Linux'],
  [`${windows} ${blink} Chrome/138.0.0.0 Safari/537.36 Edg/138.0.0.0`, 'Edge on Windows'],
  [`${mac} ${blink} Chrome/136.0.0.0 Safari/537.36 OPR/121.0.0.0`, 'Opera on Mac'],
  [`${x11} ${blink} Chrome/138.0.0.0 Safari/537.36 Vivaldi/7.5`, 'Vivaldi on Linux'],
  [`${windows} ${blink} Chrome/136.0.0.0 YaBrowser/25.6.0.0 Safari/537.36`, 'Yandex Browser on Windows'],
  [`${mac} ${webKit} Version/18.5 Safari/605.1.15 Ddg/18.5`, 'DuckDuckGo on Mac'],
  // Phones and tablets
  [`${android} ${blink} Chrome/138.0.0.0 Mobile Safari/537.36`, 'Chrome on Android'],
  [`${android} ${blink} SamsungBrowser/28.0 Chrome/130.0.0.0 Mobile Safari/537.36`, 'Samsung Internet on Android'],
  [`${android} ${blink} Chrome/138.0.0.0 Mobile Safari/537.36 EdgA/138.0.0.0`, 'Edge on Android'],
  ['Mozilla/5.0 (Android 15; Mobile; rv:140.0) Gecko/140.0 Firefox/140.0', 'Firefox on Android'],
  [`${iPhone} ${webKit} Version/18.5 Mobile/15E148 Safari/604.1`, 'Safari on iPhone'],
  [`${iPad} ${webKit} CriOS/138.0.7204.33 Mobile/15E148 Safari/604.1`, 'Chrome on iPad'],
  [`${iPhone} ${webKit} FxiOS/140.0 Mobile/15E148 Safari/605.1.15`, 'Firefox on iPhone'],
  [`${iPhone} ${webKit} Version/18.0 EdgiOS/138.0.0.0 Mobile/15E148 Safari/604.1`, 'Edge on iPhone'],
  // An in-app web view
  [`${iPhone} ${webKit} Mobile/15E148`, 'Browser on iPhone'],
  // Programs
  ['curl/8.14.1', 'curl'],
  ['Wget/1.25.0', 'Wget'],
  ['python-requests/2.32.4', 'python-requests'],
  ['node', 'node'],
  ['Go-http-client/1.1', 'Go-http-client'],
  ['Dart/3.8 (dart:io)', 'Dart'],
  ['okhttp/4.12.0', 'okhttp'],
  ['Flock/2.1 Android/15 okhttp/4.12.0', 'Flock on Android'],
  ['Flock/2 CFNetwork/3826.500.131 Darwin/24.5.0', 'Flock'],
  ['Mozilla/5.0 (Windows NT; Windows NT 10.0; en-US) WindowsPowerShell/5.1.26100.4202', 'PowerShell on Windows'],
  ['Mozilla/5.0 (Windows NT 10.0; Microsoft Windows 10.0.26100; en-US) PowerShell/7.5.1', 'PowerShell on Windows'],
  // Unrecognizable
  ['', null],
  ['\u{1f426}', null],
  [undefined, null],
])('%s is %s', (userAgent, device) => {
  expect(describeDevice(userAgent)).toBe(device);
});
