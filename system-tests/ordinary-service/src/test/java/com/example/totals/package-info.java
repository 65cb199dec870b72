@NullMarked
package com.example.totals;

import org.jspecify.annotations.NullMarked;
