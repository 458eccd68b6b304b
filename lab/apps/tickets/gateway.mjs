// Passes each request on to booking.
import { get } from 'node:http';
import { serve } from './serve.mjs';

const url = new URL('/book', process.env.BOOKING_URL);

serve(
  3000,
  () =>
    new Promise((resolve, reject) => {
      const request = get(url, { agent: false, timeout: 6000 }, (response) => {
        response.resume();
        if (response.statusCode === 200) resolve('booked');
        else reject(new Error(`Request to ${url} failed with status code ${response.statusCode}`));
      });
      request.on('timeout', () => request.destroy(new Error(`Request to ${url} timed out`))).on('error', reject);
    }),
);
