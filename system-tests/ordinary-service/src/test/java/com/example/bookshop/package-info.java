@NullMarked
package com.example.bookshop;

import org.jspecify.annotations.NullMarked;
